package admincmd

import (
	"context"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/cmd/internal/commands/movecmd"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/identity"
	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/node/terms"
)

func RotateCommand(e *console.Env) *cli.Command {
	return &cli.Command{
		Name: "rotate", Usage: "replace a certificate, signing key or certificate authority", ArgsUsage: "certificate|key|authority",
		Description: rotateHelp,
		Flags: movecmd.MoveFlags(
			movecmd.CAFlag(),
			console.TimeFlag("valid", "make the certificate valid for `TIME`, such as 8760h, "+
				"or until the certificate authority expires if that is sooner", 5*365*24*time.Hour)),
		Action: func(c *cli.Context) error {
			switch strings.Join(c.Args().Slice(), " ") {
			case "certificate":
				return rotateCertificate(e, c)
			case "key":
				e.WarnIgnored(c, "on a signing key", "ca", "valid")
				return connect.AsCapital(func(ctx context.Context, c *cli.Context, s *connect.Session) error {
					return rotateKey(ctx, e, c, s)
				})(c)
			case "authority":
				return rotateAuthority(e, c)
			}
			return console.Usagef(`rotate: expected "certificate", "key" or "authority", as in "parley rotate key"`)
		},
	}
}

// rotateCertificate writes a new certificate for a capital. The capital need not run, and its old
// certificate can have expired.
func rotateCertificate(e *console.Env, c *cli.Context) error {
	s, err := connect.FindCapital(c, true)
	if err != nil {
		return err
	}
	authority, err := movecmd.LoadAuthority(c, s.Folder)
	if err != nil {
		return err
	}
	var hosts []string // the capital can have other addresses than in its old certificate
	for _, address := range []string{s.Config.Raft.Address(), s.Config.API.Address()} {
		if name, _, err := net.SplitHostPort(address); err == nil && name != "" {
			hosts = append(hosts, name)
		}
	}
	capital, err := identity.RenewFolder(authority, s.Config.IdentityFolder(), identity.ValidFor(c.Duration("valid")), hosts...)
	if err != nil {
		return console.Usagef("%v", err)
	}
	defer e.PrintErr("parley: copy the new capital.key and capital.crt to the capital's node and clients. " +
		"Each node refuses the old certificate once it has seen the new one.")
	until := capital.Certificate.NotAfter.UTC()
	return e.Output(c, map[string]any{"capital": capital.ID, "serial": capital.Certificate.SerialNumber.Text(16),
		"until": until.Format(time.RFC3339)},
		fmt.Sprintf("%s has a new certificate, valid until %s.\n", capital.ID, until.Format("2 January 2006")))
}

// rotateAuthority makes a new certificate authority. It changes no capital's folder: each step of the
// change must be finished on all machines before the next one begins.
func rotateAuthority(e *console.Env, c *cli.Context) error {
	s, err := connect.FindCapital(c, false)
	if err != nil {
		return err
	}
	folder := c.String("ca")
	if entries, _ := os.ReadDir(folder); folder == "" || len(entries) > 0 {
		return console.Usagef("rotate: the new certificate authority needs a new or empty directory; specify one with --ca DIR")
	}
	authority, err := identity.NewAuthority(s.Config.Conference)
	if err == nil {
		err = authority.Save(folder)
	}
	if err != nil {
		return console.Usagef("%v", err)
	}
	certificate := filepath.Join(folder, "ca.crt")
	renew := advice.LineOn("rotate", "certificate", slices.Concat(advice.Flag("ca", folder), s.As("ID"))...)
	return e.Output(c, map[string]any{"folder": folder, "until": authority.Certificate().NotAfter.UTC().Format(time.RFC3339)},
		fmt.Sprintf("Created a new certificate authority in %s. Complete each step on all nodes before starting the next:\n"+
			"  1. Append %s to the node's ca.crt.\n  2. %s\n"+
			"  3. Replace the node's ca.crt with %[2]s.\n",
			folder, certificate, renew))
}

// rotateKey writes a new signing key to a separate file, unless one is there already, and submits a
// move with the new public key. When the record has the new key, this key replaces the old one in
// the capital's folder.
func rotateKey(ctx context.Context, e *console.Env, c *cli.Context, s *connect.Session) error {
	folder := s.Config.IdentityFolder()
	next, err := identity.NextSigningKey(folder)
	if err != nil {
		return console.Usagef("%v", err)
	}
	move := &terms.Move{Capital: s.Config.Capital, Verb: terms.VerbRekey, Key: next.PublicKey()}
	answer, err := movecmd.Submit(ctx, e, c, s, move)
	if err != nil {
		return err
	}
	if answer.Outcome == node.Recorded || answer.Code == terms.RefusedNoChange { // the record has the new key
		if _, err := identity.SigningKeyFor(folder, next.PublicKey()); err != nil {
			return err
		}
		defer e.PrintErr("parley: update your backup copy of %s, which now contains the new key",
			filepath.Join(folder, "signing.key"))
	}
	return movecmd.PrintAnswer(e, c, s, move, answer)
}
