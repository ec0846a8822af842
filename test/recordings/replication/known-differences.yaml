- reason: "wording: pg_lsclusters doesn't say that Pacemaker manages the server."
  cases: [pgsql-reader:38]
- reason: "not simulated: crmsh is not simulated."
  cases: [pgsql-reader:39]
- reason: "wording: The cleanup of a clone prints further lines."
  cases: [pgsql-reader:55]
- reason: "timing: The recording caught the reader's address in the middle of a move."
  cases: [pgsql-reader:68]
- reason: "artefact: The simulated nodes have no nc."
  cases: [keepalived-unicast:27]
