package domains

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/parley-sim/parley/node/support/textfile"
)

// Options say how a domain is read.
type Options struct {
	Format Format // if it is "", Read finds out the format from the files

	// Steps is the number of equal steps into which Read divides a range of real numbers, or a
	// range with too many values. 0 means DefaultSteps.
	Steps int

	// Profiles are the names or files of the profiles to read. The party of the first profile makes
	// the first proposal. If the list is empty, Read uses all profiles that belong to the domain.
	Profiles []string
	named    string // the base name of the file that the user named; "" for a folder
}

// DefaultSteps is the number of equal steps into which a range of real numbers is divided if the
// user does not choose another number.
const DefaultSteps = 10

// MaxSteps is the greatest value that Options.Steps can have.
const MaxSteps = 999

// The limits for the files.
const (
	maxFiles = 200     // files that Read reads for a domain
	maxSize  = 4 << 20 // bytes of a file
)

// file is a file in the folder of a domain.
type file struct {
	name string // without the folder
	src  []byte
}

// Read reads a domain. The parameter "name" is the path of the domain's folder, or of one of its
// files. For a file, Read also reads the files with the same extension in the same folder.
func Read(name string, o Options) (*Domain, error) {
	if o.Steps = cmp.Or(o.Steps, DefaultSteps); o.Steps < 1 || o.Steps > MaxSteps {
		return nil, fmt.Errorf("the number of steps (--steps) must be 1 to %d, not %d", MaxSteps, o.Steps)
	}
	info, err := os.Stat(name)
	if err != nil {
		return nil, fmt.Errorf("cannot read the domain: %w", err)
	}
	folder := name
	if !info.IsDir() {
		folder, o.named = filepath.Dir(name), filepath.Base(name)
	}
	files, err := readFiles(folder, o.named)
	if err != nil {
		return nil, fmt.Errorf("cannot read the domain: %w", err)
	}
	d, err := read(files, o)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	return d, nil
}

// readFiles reads the files of a folder that can belong to a domain. If the user named a file,
// these are the files with the same extension. Files whose names begin with . or _ are left out,
// unless the user named them.
func readFiles(folder, named string) ([]file, error) {
	entries, err := os.ReadDir(folder)
	if err != nil {
		return nil, err
	}
	var files []file
	for _, e := range entries {
		name, path := e.Name(), filepath.Join(folder, e.Name())
		leaveOut := extension(name) == "" || named != "" && extension(name) != extension(named) || strings.ContainsAny(name[:1], "._")
		if e.IsDir() || leaveOut && name != named {
			continue
		}
		const advice = "If it does not belong to the domain, put the domain into a directory of its own"
		info, err := os.Stat(path)
		switch {
		case err != nil:
			return nil, err
		case len(files) == maxFiles:
			return nil, fmt.Errorf("%s has more than %d files that could belong to the domain; "+
				"put the domain into a directory of its own", folder, maxFiles)
		case !info.Mode().IsRegular():
			return nil, fmt.Errorf("%s is not a regular file. %s", path, advice)
		case info.Size() > maxSize:
			return nil, fmt.Errorf("%s has %d bytes; at most %d are allowed. %s", path, info.Size(), maxSize, advice)
		}
		src, err := os.ReadFile(path)
		if err != nil {
			return nil, err
		}
		files = append(files, file{name, src})
	}
	if len(files) == 0 {
		return nil, fmt.Errorf("no .xml, .json, .yml or .yaml files in %s; "+
			"import the directory that contains the negotiation domain's files", folder)
	}
	return files, nil
}

// extension returns the extension of a file in lower case, and .yml for .yaml. It returns "" if no
// supported format has this extension.
func extension(name string) string {
	e := strings.ToLower(filepath.Ext(name))
	return map[string]string{".xml": ".xml", ".json": ".json", ".yml": ".yml", ".yaml": ".yml"}[e]
}

// withoutExtension returns the name of a file without its extension.
func withoutExtension(name string) string { return strings.TrimSuffix(name, filepath.Ext(name)) }

// read reads a domain from the files of a folder. A file that cannot be read counts as a profile.
// Its error is returned only if the user named the file, or if this profile would be used.
func read(files []file, o Options) (*Domain, error) {
	c := &contents{options: &o}
	for i := range files {
		f := &files[i]
		if err := c.add(f); err != nil && f.name == o.named {
			return nil, fmt.Errorf("%s: %w", f.name, err)
		} else if err != nil {
			c.parties = append(c.parties, &party{file: f.name, name: withoutExtension(f.name), read: func(*Domain) (*Profile, error) { return nil, err }})
		}
	}
	return c.domain()
}

// add adds the domain or the profiles in a file, unless the user chose another format.
func (c *contents) add(f *file) error {
	saved, err := textfile.Decode(fromDeclaredEncoding(f.src))
	if err != nil {
		return err
	}
	text, format := []byte(saved.Text), c.options.Format
	if extension(f.name) == ".xml" {
		root, err := readXML(text)
		if err == nil && format != GeniusWeb {
			c.genius(f, root)
		}
		return err
	}
	n, err := readYAML(f.name, text)
	if err != nil {
		return err
	}
	if n.get("issuesValues").exists() || len(n.Keys) == 1 && !n.get("issues").exists() {
		if format == "" || format == GeniusWeb {
			c.geniusWeb(f, n)
		}
	} else if format == "" || format == NegMAS {
		c.negMAS(f, n)
	}
	return nil
}
