package main

import (
	"context"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/child"
	"github.com/parley-sim/parley/node/identity"
	"github.com/parley-sim/parley/node/terms"
)

func (e *env) rotateCommand() *cli.Command {
	return &cli.Command{
		Name: "rotate", Usage: "make a new certificate, signing key or certificate authority", ArgsUsage: "certificate|key|authority",
		Description: "certificate: the conference's certificate authority issues a new one. The capital uses it within a second.\n" +
			"key: the capital records a new signing key, in a move that is signed with the old one. signing.key keeps\n" +
			"the earlier keys, so that older backups can still be restored.\n" +
			"authority: writes a new certificate authority into the folder in --ca, and says how to put it in use.\n\n" +
			"If the command is interrupted, run it again.",
		Flags: moveFlags(
			caFlag(),
			timeFlag("valid", "how long the certificate is valid: `TIME`, such as 8760h; at most until the certificate authority expires", 5*365*24*time.Hour)),
		Action: func(c *cli.Context) error {
			switch strings.Join(c.Args().Slice(), " ") {
			case "certificate":
				return e.rotateCertificate(c)
			case "key":
				return e.asCapital(e.rotateKey)(c)
			case "authority":
				return e.rotateAuthority(c)
			}
			return usagef("rotate: say what to replace: parley rotate certificate, parley rotate key, or parley rotate authority")
		},
	}
}

// rotateCertificate writes a new certificate for a capital. The capital need not run, and its old
// certificate can have expired.
func (e *env) rotateCertificate(c *cli.Context) error {
	s, err := findCapital(c, true)
	if err != nil {
		return err
	}
	authority, err := loadAuthority(c, s.folder)
	if err != nil {
		return err
	}
	var hosts []string // the capital can have other addresses than in its old certificate
	for _, address := range []string{s.config.Raft.Address(), s.config.API.Address()} {
		if name, _, err := net.SplitHostPort(address); err == nil && name != "" {
			hosts = append(hosts, name)
		}
	}
	capital, err := identity.RenewFolder(authority, s.config.IdentityFolder(), identity.ValidFor(c.Duration("valid")), hosts...)
	if err != nil {
		return usagef("%v", err)
	}
	until := capital.Certificate.NotAfter.UTC()
	return e.output(c, map[string]any{"capital": capital.ID, "serial": capital.Certificate.SerialNumber.Text(16), "until": until.Format(time.RFC3339)},
		fmt.Sprintf("%s has a new certificate, valid until %s.\n", capital.ID, until.Format("2 January 2006")))
}

// rotateAuthority makes a new certificate authority. It changes no capital's folder: each step of the
// change must be finished on all machines before the next one begins.
func (e *env) rotateAuthority(c *cli.Context) error {
	s, err := findCapital(c, false)
	if err != nil {
		return err
	}
	folder := c.String("ca")
	if entries, _ := os.ReadDir(folder); folder == "" || len(entries) > 0 {
		return usagef("rotate: name a new or empty folder for the new certificate authority: --ca DIR")
	}
	authority, err := identity.NewAuthority(s.config.Conference)
	if err == nil {
		err = authority.Save(folder)
	}
	if err != nil {
		return usagef("%v", err)
	}
	certificate := filepath.Join(folder, "ca.crt")
	return e.output(c, map[string]any{"folder": folder, "until": authority.Certificate().NotAfter.UTC().Format(time.RFC3339)},
		fmt.Sprintf("%s has a new certificate authority. Finish each step at all members before you begin the next:\n"+
			"  1. Append %s to the capital's ca.crt.\n  2. parley rotate certificate --ca %s --as ID\n  3. Replace the capital's ca.crt by %[2]s.\n",
			folder, certificate, child.Quote(folder)))
}

// rotateKey writes a new signing key to a separate file, unless one is there already, and submits a
// move with the new public key. When the record has the new key, this key replaces the old one in
// the capital's folder.
func (e *env) rotateKey(ctx context.Context, c *cli.Context, s *session) error {
	folder := s.config.IdentityFolder()
	next, err := identity.NextSigningKey(folder)
	if err != nil {
		return usagef("%v", err)
	}
	move := &terms.Move{Capital: s.config.Capital, Verb: terms.VerbRekey, Key: next.PublicKey()}
	answer, err := e.submit(ctx, c, s, move)
	if err != nil {
		return err
	}
	if answer.Outcome == node.Recorded || answer.Code == terms.RefusedNoChange { // the record has the new key
		if _, err := identity.SigningKeyFor(folder, next.PublicKey()); err != nil {
			return err
		}
		defer e.printErr("parley: copy %s to your safe place, because the copy there lacks the new key. Then make a backup now: parley backup -o FILE. "+
			"An older backup would make the old key valid again", filepath.Join(folder, "signing.key"))
	}
	return e.printAnswer(c, s, move, answer)
}
