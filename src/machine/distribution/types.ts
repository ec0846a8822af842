/**
 * Everything in which the distributions differ at run time. Name a field for the fact that it states, and give it a value
 * in each profile. Profiles load with the engine, so bulky data belongs in base-image.ts or in the packages.
 */
export type Profile = Readonly<SystemFacts & NetworkFacts & StorageFacts & ClusterFacts & ServerFacts>;

interface SystemFacts {
  /** The distribution's name as the login banner shows it. */
  name: string;
  supportUrl: string;
  /** Selects the package catalogue. */
  packageFormat: 'rpm' | 'deb';
  /** Package files are written with CentOS's paths. These replacements are applied, in order, to their paths and contents. */
  packagePathReplacements: readonly (readonly [from: string, to: string])[];
  selinux: boolean;
  rootFilesystem: 'xfs' | 'ext4';
  /** `partitioned`: a GPT with boot and root partitions. `whole-disk`: one file system and no table. */
  diskLayout: 'partitioned' | 'whole-disk';
  /** The system disk of a guest that was created without one. */
  defaultGuestDisk: { name: string; gib: number };
  kernel: {
    /** The kernel build string that `uname -v` prints. */
    build: string;
    virtioBlockMajor: number;
    deviceMapperMajor: number;
    /** Whether it has /proc/scsi/scsi. */
    hasScsiList: boolean;
    moduleExtension: string;
    /** Whether the watchdog core is a loaded module; otherwise it is built in. */
    modularWatchdog: boolean;
    /** `fs.protected_regular`: 1 guards sticky directories that all can write to, and 2 also those of a group. */
    protectedRegular: 1 | 2;
    /** Whether only root may read the kernel's log. */
    dmesgRestrict: boolean;
  };
  systemd: {
    version: string;
    /** The command line of process 1. */
    initCommand: string;
    vendorUnitPath: string;
    /** The simulated units that the distribution's presets enable. */
    presets: readonly string[] | 'all';
    /** `StatusUnitFormat=`: `combined` puts the unit's name before its description. */
    statusUnitFormat: 'description' | 'combined';
    defaultTasksMax(memoryMib: number): number;
  };
  accounts: {
    shadowMode: number;
    /** The package that provides `passwd`. The two programs differ in options and messages. */
    passwdPackage: 'passwd' | 'shadow';
    /** The defaults of `useradd`. */
    useradd: {
      validName: RegExp;
      shell: string;
      lockedHash: string;
      createHome: boolean;
      homeMode: number;
      createMailSpool: boolean;
    };
  };
  cron: {
    implementation: 'cronie' | 'vixie';
    unit: string;
    spool: string;
    /** The journal identifier and the command line of the process that runs a cron job. */
    jobIdentifier: string;
    jobProcess: string;
  };
  chrony: {
    unit: string;
    config: string;
    debugBuild: boolean;
    seccompLevel: number;
    logsKeys: boolean;
    forksHelper: boolean;
  };
  tools: {
    /** Whether commands complete their arguments without the package bash-completion being installed. */
    completionBuiltIn: boolean;
    /** Whether `uname -a` prints the processor and the hardware platform. */
    unameShowsPlatform: boolean;
    whichReportsMissing: boolean;
    /** Whether `tree` counts the directory that it starts in, as version 2.1 does. */
    treeCountsRoot: boolean;
  };
  virtualization: {
    qemuVersion: string;
    emulator: string;
    machineType: string;
    seabiosVersion: string;
    autostartsDefaultNetwork: boolean;
  };
}

interface NetworkFacts {
  /** The tool that configures network interfaces on a fresh installation. */
  networkConfig: 'NetworkManager' | 'ifupdown';
  /** The parameters in `net.ipv4.conf` that interfaces get at boot. An `rp_filter` of 1 is strict. */
  interfaceParameters: { rp_filter: 0 | 1; promote_secondaries: 0 | 1 };
  firewalld: {
    interpreter: string;
    /**
     * Whether firewalld gets each interface's zone from NetworkManager. If not, interfaces use the default zone without
     * being listed in it.
     */
    usesNetworkManager: boolean;
    /** Services that the zones public, home, internal and work admit besides upstream's. */
    extraServices: readonly string[];
  };
  ssh: {
    banner: string;
    gssapi: boolean;
    /** Whether generated host keys have `root@HOST` as their comment. */
    commentsHostKeys: boolean;
    /** Whether "This key is not known by any other names" ends with a period. */
    periodAfterOtherNames: boolean;
    /** Whether the warning about a changed host key gives the command that removes it. */
    suggestsKeyRemoval: boolean;
  };
  /** Whether curl's connection error shows the elapsed time instead of the system's error message. */
  curl: { timesConnectErrors: boolean };
}

interface StorageFacts {
  utilLinux: {
    version: string;
    /** Whether a failed mount(2) refers to dmesg. */
    mountMentionsDmesg: boolean;
    dosLabelName: string;
    /** Whether fdisk aligns the default end of a GPT partition. */
    alignsPartitionEnd: boolean;
  };
  gdisk: { version: string; alignsPartitionEnd: boolean };
  e2fsprogs: { version: string };
  xfsprogs: {
    version: string;
    /** Whether mkfs.xfs demands 300 MB and two allocation groups, and makes a log of at least 64 MiB. */
    enforcesMinimumSize: boolean;
    showsNrext64: boolean;
  };
  lvm: { useDevicesFile: boolean; fsadm: string };
  /** `kernelPackage`: the package that has the module; null if the kernel has it. `modulePath` is below /lib/modules/RELEASE. */
  drbd: { version: string; kernelPackage: string | null; modulePath: string };
  multipath: {
    /** Red Hat's build blacklists all devices without multipath.conf, and takes the pattern `*` for `.*`. */
    isRedHatBuild: boolean;
    /** The default of `find_multipaths`. */
    findMultipaths: 'off' | 'strict';
    /** Whether its built-in table of arrays has an entry for every disk of a Linux target. */
    knowsLio: boolean;
  };
  iscsi: {
    version: string;
    database: string;
    namePrefix: string;
    /** `node.startup` in the packaged iscsid.conf. */
    startup: 'automatic' | 'manual';
    /** Whether its unit refuses to start without iscsid.conf or an initiator's name. */
    checksFiles: boolean;
    /** Whether iscsid goes into the background and leaves a second process to write its log. */
    daemonForks: boolean;
  };
  target: {
    configDirectory: string;
    otherFabrics: readonly string[];
    /** Debian's targetcli leaves a mapped LUN writable for `write_protect=true`. CentOS's was not recorded. */
    protectsByNumberOnly?: true;
  };
  nfs: {
    version: string;
    statdDirectory: string;
    /** Whether the NFS daemons use their well-known ports when nfs.conf sets none. Otherwise they pick free ports. */
    usesUsualPorts: boolean;
    /** Whether exportfs warns about an export with neither `subtree_check` nor `no_subtree_check`. */
    warnsOfSubtreeCheck: boolean;
  };
}

interface ClusterFacts {
  corosync: {
    features: string;
    /** Whether corosync is built with its resource monitoring and watchdog services. */
    watchdog: boolean;
    knetDirectory: string;
  };
  pacemaker: {
    daemonDirectory: string;
    /** The package release, if the build includes it in Pacemaker's version string. */
    release?: string;
    /** The build features that `pacemakerd --features` lists. */
    features: string;
    /** Whether the stonith plug-ins of cluster-glue are installed beside the fence agents. */
    gluePlugins: boolean;
    /** Whether the resource-agents package has all of the project's agents. */
    allAgents: boolean;
    /** Whether its portblock was seen to leave its rules behind. */
    portblockKeepsRules: boolean;
    /** Whether Pacemaker's metadata for systemd resources gives times without the `s` suffix. */
    bareSeconds?: boolean;
    /** The `resource-stickiness` that the build writes into a new CIB, if any. */
    stickiness?: number;
    /** Defaults of cluster properties that the build changes. */
    properties?: Readonly<Record<string, string>>;
  };
  sbd: { config: string };
  /** The path to which fence_scsi appends `.key` and `.dev` to name its key file and device list. */
  fenceScsi: { storePath: string };
}

export interface HttpdBuild {
  /** The name of Apache's executable and of its processes. */
  name: 'httpd' | 'apache2';
  root: string;
  config: string;
  pidFile: string;
  /** The script that sets the variables of the configuration. */
  environmentFile?: string;
  /** The server's name in headers and logs. */
  product: string;
  workers: number;
  /** Whether error pages end with the server's name. */
  signature: boolean;
  /** Whether apachectl adds a message of its own when the server fails. */
  reportsFailedAction?: true;
}

export interface MysqlBuild {
  product: 'MariaDB' | 'MySQL';
  version: string;
  comment: string;
  binary: string;
  unit: string;
  socket: string;
  schemas: readonly string[];
  /** The word for the server in the MySQL client's "Can't connect to …" error. */
  serverInErrors: string;
  /** Whether the client in batch mode prints a failed statement before its error. */
  echoesFailedStatement: boolean;
  /** Whether its unit initialises any empty data directory. Debian's package initialises only its own. */
  preparesDataDirectory: boolean;
}

interface ServerFacts {
  httpd: HttpdBuild;
  nginx: { product: string; user: string };
  haproxy: { version: string };
  mariadb: MysqlBuild;
  /** Oracle's MySQL; null if the distribution doesn't package it. */
  mysql: MysqlBuild | null;
  /** The default paths of the agent ocf:heartbeat:mysql. */
  mysqlAgent: { config: string; log: string; pid: string; socket: string };
  /** PostgreSQL's version, paths and locale, and the systemd unit that runs the server. */
  postgresql: { major: number; version: string; programs: string; unit: string; locale: string };
}
