/** Usage screens: the synopsis lines are those of the tool. */
export const USAGE = `Usage: nmcli [OPTIONS] OBJECT { COMMAND | help }

OPTIONS
  -a, --ask                                prompt for what the command line leaves out
  -c, --colors auto|yes|no                 when to colour the rows
  -e, --escape yes|no                      with -t, write a colon inside a value as \\:
  -f, --fields <field,...>|all|common      show only these columns or properties
  -g, --get-values <field,...>|all|common  print their bare values, for a script
  -h, --help                               show the help
  -m, --mode tabular|multiline             a table, or a line for each property
  -o, --overview                           not simulated
  -p, --pretty                             add a title and rules
  -s, --show-secrets                       changes nothing here
  -t, --terse                              no headings, and colons between the values
  -v, --version                            show the version
  -w, --wait <seconds>                     give up after so long

OBJECT
  g[eneral]       whether this machine is connected, and its host name
  n[etworking]    switch all interfaces off or on
  r[adio]         wireless links, which these machines don't have
  c[onnection]    saved settings, such as addresses, to apply to an interface
  d[evice]        the interfaces, and the connection that each one uses
  a[gent]         not simulated
  m[onitor]       not simulated

`;

export const CONNECTION_USAGE = `Usage: nmcli connection { COMMAND | help }

COMMAND := { show | up | down | add | modify | clone | edit | delete | monitor | reload | load | import | export }

  show [--active] [--order <order spec>]
  show [--active] [id | uuid | path | apath] <ID> ...

  up [[id | uuid | path] <ID>] [ifname <ifname>] [ap <BSSID>] [passwd-file <file with passwords>]

  down [id | uuid | path | apath] <ID> ...

  add COMMON_OPTIONS TYPE_SPECIFIC_OPTIONS SLAVE_OPTIONS IP_OPTIONS [-- ([+|-]<setting>.<property> <value>)+]

  modify [--temporary] [id | uuid | path] <ID> ([+|-]<setting>.<property> <value>)+

  clone [--temporary] [id | uuid | path ] <ID> <new name>

  delete [id | uuid | path] <ID>

  reload

  load <filename> [ <filename>... ]

`;

export const DEVICE_USAGE = `Usage: nmcli device { COMMAND | help }

COMMAND := { status | show | set | connect | reapply | modify | disconnect | delete | monitor | wifi | lldp }

  status

  show [<ifname>]

  connect <ifname>

  reapply <ifname>

  disconnect <ifname> ...

`;

export const GENERAL_USAGE = `Usage: nmcli general { COMMAND | help }

COMMAND := { status | hostname | permissions | logging | reload }

  status

  hostname [<hostname>]

  reload [<flags>]

`;
