# Needs the Linux program parley in this directory, built with CGO_ENABLED=0.
FROM scratch
COPY parley /parley
ENTRYPOINT ["/parley"]
