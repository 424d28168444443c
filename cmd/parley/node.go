package main

import (
	"context"
	"errors"
	"io"
	"net"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/urfave/cli/v2"
	"go.uber.org/zap"
	"go.uber.org/zap/zapcore"

	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/identity"
	"github.com/parley-sim/parley/sim/live"
	"github.com/parley-sim/parley/sim/report/page"
)

func logLevelFlag() cli.Flag {
	return choiceFlag("log-level", "log only messages of level `L` or higher: debug, info, warn or error", "info", "debug", "info", "warn", "error")
}

func (e *env) nodeCommand() *cli.Command {
	return &cli.Command{
		Name:  "node",
		Usage: "run one capital, from its folder",
		Description: "The FILE of --config is a capital's config.json, which parley init and parley up write. The capital prints\n" +
			"a line when it is ready, and runs until Ctrl-C or SIGTERM. Before a leader ends, it makes another capital the\n" +
			"leader. The keys and certificates can be replaced while the capital runs.\n\n" +
			"With --probes :PORT, only this machine gets answers. Kubernetes needs --probes 0.0.0.0:PORT.\n\n" +
			"Exit status: 0 the capital was stopped; 2 its settings are wrong; 3 it could not run.",
		Flags: []cli.Flag{
			&cli.StringFlag{Name: "config", Usage: "the capital's settings: `FILE`"},
			logLevelFlag(),
			choiceFlag("log-format", "log as `F`: console or json", "console", "console", "json"),
			boolFlag("page", "show the conference to browsers of this machine, and print the page's address"),
			&cli.StringFlag{Name: "probes", Usage: "serve /v1/health, /v1/ready and /metrics without TLS on `HOST:PORT`, for services that watch the capital", DefaultText: "as in its settings"},
			boolFlag("founded", "never found the conference again, even if all data folders are empty; only needed if the capital's folder is read-only"),
			&cli.BoolFlag{Name: "with-parent", Usage: "end when standard input ends", Hidden: true},
			&cli.BoolFlag{Name: "with-folder", Usage: "end when the capital's folder is deleted, moved or replaced", Hidden: true},
			&cli.StringFlag{Name: "log-file", Usage: "log to `FILE`, and print errors on standard output", Hidden: true},
		},
		Action: func(c *cli.Context) error {
			if c.String("config") == "" {
				return usagef("node: name the capital's settings: --config FILE")
			}
			e.outliveReaders()
			err := e.logToFile(c)
			if err == nil {
				err = e.runNode(c)
			}
			if err != nil && (c.IsSet("log-file") || c.Bool("with-parent")) {
				_ = e.print("%s\n", host.FormatFailure(err)) // for the process that has started this one: see [host.StartOptions]
			}
			return err
		},
	}
}

// logToFile makes the file of --log-file the standard error, if that flag is set.
func (e *env) logToFile(c *cli.Context) error {
	if !c.IsSet("log-file") {
		return nil
	}
	log, err := host.OpenLog(c.String("log-file"))
	if err == nil {
		e.stderr = log
	}
	return err
}

// runNode runs a capital until it is asked to end.
func (e *env) runNode(c *cli.Context) (err error) {
	config, err := loadNode(c)
	if err != nil {
		return err
	}
	log := e.logger(c.String("log-level"), c.String("log-format"))
	// If only this capital should end, both contexts end: c.Context and running. If the capital
	// leads, it then tries to make another capital the leader. If all capitals of this machine
	// should end, only running ends, and the capital does not try this.
	running, allEnd := host.NotifyAllEnd(c.Context)
	defer allEnd()
	if c.Bool("with-parent") {
		go func() {
			_, _ = io.Copy(io.Discard, e.stdin)
			allEnd()
		}()
	}
	lock, err := config.Lock()
	if held := (*host.RunningError)(nil); errors.As(err, &held) {
		held.Capital = config.Capital
		return held
	} else if err != nil { // the settings can be on a read-only disk; the data folder has its own lock
		log.Warn("the file node.lock in the capital's folder cannot be locked, so parley up and parley down cannot see that the capital runs", zap.Error(err))
	} else {
		noteEnd := config.NoteEnd()
		defer func() {
			if running.Err() != nil { // it was asked to end
				noteEnd(nil)
			} else {
				noteEnd(err)
			}
			_ = lock.Close()
		}()
	}
	raftMetrics, err := api.RaftMetrics()
	if err != nil {
		return err
	}
	shown := live.NewPage(config)
	defer shown.Close()
	h, err := host.Start(running, config, host.Options{Logger: log, Version: version(), Gather: []prometheus.Gatherer{raftMetrics}, Page: shown,
		Founded: c.Bool("founded"), EndWithFolder: c.Bool("with-folder")})
	if running.Err() != nil && err != nil { // the capital was asked to end, so this is no error
		return nil
	} else if err != nil {
		return err
	}
	err = e.print("%shttps://%s, Raft on %s\n", config.Ready(), config.API.Address(), h.Wire().Address())
	if err == nil && c.Bool("page") {
		if p := e.servePage(running, config, page.Typed{}); p != nil {
			defer p.Close()
			err = e.print("page: %s\n", p.Address)
		}
	}
	if err == nil {
		if h, err = h.WaitAndRepair(running); err == nil {
			log.Info("this capital was asked to stop", zap.String("capital", config.Capital), zap.NamedError("cause", context.Cause(running)))
		}
	}
	allEnding := c.Context.Err() == nil && running.Err() != nil || errors.Is(err, host.ErrFolderGone)
	if h != nil && !allEnding { // the other capitals go on, so one of them should lead
		ctx, cancel := context.WithTimeout(context.Background(), successorTime)
		defer cancel()
		if err := h.Node().HandOver(ctx); err != nil {
			log.Warn("no capital took over the leadership: the others will elect a leader when a majority of all capitals runs", zap.Error(err))
		}
	}
	shown.Close() // otherwise h.Close would wait for browsers that show the page
	if h == nil {
		return err
	}
	ctx, cancel := context.WithTimeout(context.Background(), host.StopTime)
	defer cancel()
	return errors.Join(err, h.Close(ctx))
}

// outliveReaders lets this process go on if the reader of its output or its log ends, as in
// parley node | tee. By default, the next line would end the process with SIGPIPE.
func (e *env) outliveReaders() {
	signal.Notify(make(chan os.Signal, 1), syscall.SIGPIPE) // unlike signal.Ignore, this is not inherited
	e.stdout = lossyWriter{e.stdout}
}

// lossyWriter drops what cannot be written.
type lossyWriter struct{ to io.Writer }

func (w lossyWriter) Write(b []byte) (int, error) {
	_, _ = w.to.Write(b)
	return len(b), nil
}

// successorTime is how long a leader may take, before it ends, to make another capital the leader.
const successorTime = 5 * time.Second

// loadNode returns a capital's settings. It returns an error if the settings, the charter or the
// keys are wrong.
func loadNode(c *cli.Context) (*host.Config, error) {
	file, probes := c.String("config"), c.String("probes")
	config, err := host.LoadConfig(file)
	if err != nil {
		return nil, usagef("%v", err)
	}
	if _, _, err := net.SplitHostPort(probes); err != nil && probes != "" {
		return nil, usagef("--probes takes HOST:PORT, not %q", probes)
	} else if probes != "" {
		config.Probes = probes
	}
	_, err = config.LoadCharter()
	if err == nil {
		_, err = identity.Load(config.IdentityFolder())
	}
	if err != nil {
		return nil, usagef("%s: %v", file, err)
	}
	return config, nil
}

// servePage serves the page of a capital's conference to browsers of this machine. If there can be
// no page, it returns nil and, unless ctx has ended, prints the reason. The caller closes the page.
func (e *env) servePage(ctx context.Context, config *host.Config, typed page.Typed, others ...*host.Config) (p *live.Server) {
	charter, err := config.LoadCharter()
	var client *host.Client
	if err == nil {
		client, err = config.Client()
	}
	if err == nil {
		client.UseKeysOf(others)
		p, err = live.ServeTyped(ctx, 0, client, charter, typed)
	}
	if err != nil && ctx.Err() == nil {
		e.printErr("parley: the conference cannot be shown in a browser: %v", err)
	}
	return p
}

// logger returns a logger that writes to e.stderr. With --log-file, e.stderr is that file.
func (e *env) logger(level, format string) *zap.Logger {
	settings := zap.NewProductionEncoderConfig()
	settings.EncodeTime = zapcore.ISO8601TimeEncoder
	encoder := zapcore.NewConsoleEncoder(settings)
	if format == "json" {
		encoder = zapcore.NewJSONEncoder(settings)
	}
	at, _ := zapcore.ParseLevel(level) // --log-level accepts only valid levels
	return zap.New(zapcore.NewCore(encoder, zapcore.Lock(zapcore.AddSync(e.stderr)), at))
}
