package node

import (
	"errors"
	"fmt"
	"strings"

	"github.com/parley-sim/parley/node/internal/format"
)

// examiner is a Programs that can say why it does not know the format of a capital that it has met.
type examiner interface {
	Unexamined(capital string) error
}

// unexamined returns an error if some of the members may well read a format, but could not be asked.
// It would be wrong to tell them to upgrade.
func (n *Node) unexamined(below []string, needed int) error {
	programs, says := n.cfg.Programs.(examiner)
	if !says || needed > format.Calendar { // all programs that read later formats say so themselves
		return nil
	}
	var sentences, others []string
	for _, id := range below {
		if why := programs.Unexamined(id); why != nil {
			sentences = append(sentences, fmt.Sprintf("%s cannot determine whether %s can read this move: %v", n.cfg.ID, id, why))
		} else {
			others = append(others, id)
		}
	}
	if len(sentences) == 0 {
		return nil
	}
	text := fmt.Sprintf("%s. Make sure that %s can reach that port, then send the move again",
		strings.Join(sentences, "; "), n.cfg.ID)
	if len(others) > 0 {
		text += ". The move also needs a newer version of Parley at " + strings.Join(others, " and ")
	}
	return errors.New(text)
}
