import { entryOf } from '../../kernel/records';

/** Settings that systemd 252 knows. */
const UNIT = `
Description Documentation SourcePath DefaultDependencies StopWhenUnneeded RefuseManualStart RefuseManualStop AllowIsolate
IgnoreOnIsolate SurviveFinalKillSignal RebootArgument CollectMode Requires Requisite Wants BindsTo PartOf Upholds Conflicts
Before After OnFailure OnSuccess OnFailureJobMode OnSuccessJobMode OnFailureIsolate PropagatesReloadTo
PropagateReloadTo ReloadPropagatedFrom PropagateReloadFrom PropagatesStopTo StopPropagatedFrom JoinsNamespaceOf RequiresMountsFor
JobTimeoutSec JobRunningTimeoutSec JobTimeoutAction JobTimeoutRebootArgument StartLimitInterval StartLimitIntervalSec
StartLimitBurst StartLimitAction FailureAction SuccessAction FailureActionExitStatus SuccessActionExitStatus BindTo
RequiresOverridable RequisiteOverridable`;

/** The checks that systemd accepts with both the `Condition` and the `Assert` prefix. */
const CHECKS = `
PathExists PathExistsGlob PathIsDirectory PathIsSymbolicLink PathIsMountPoint PathIsReadWrite PathIsEncrypted DirectoryNotEmpty
FileNotEmpty FileIsExecutable KernelCommandLine KernelVersion Host Virtualization Capability Architecture Firmware Security
ACPower FirstBoot NeedsUpdate User Group ControlGroupController Memory CPUs CPUFeature OSRelease Environment Credential
MemoryPressure CPUPressure IOPressure`;

const INSTALL = 'Alias WantedBy RequiredBy Also DefaultInstance UpheldBy';

/** The settings of all unit types that run commands, from systemd.exec(5) and systemd.kill(5). */
const EXECUTION = `
WorkingDirectory RootDirectory RootImage RootImageOptions RootHash RootHashSignature RootVerity RootEphemeral MountAPIVFS
ProtectProc ProcSubset BindPaths BindReadOnlyPaths MountImages ExtensionImages ExtensionDirectories User Group DynamicUser
SupplementaryGroups SetLoginEnvironment PAMName CapabilityBoundingSet AmbientCapabilities NoNewPrivileges SecureBits SELinuxContext
AppArmorProfile SmackProcessLabel LimitCPU LimitFSIZE LimitDATA LimitSTACK LimitCORE LimitRSS LimitNOFILE LimitAS LimitNPROC
LimitMEMLOCK LimitLOCKS LimitSIGPENDING LimitMSGQUEUE LimitNICE LimitRTPRIO LimitRTTIME UMask CoredumpFilter KeyringMode
OOMScoreAdjust TimerSlackNSec Personality IgnoreSIGPIPE Nice CPUSchedulingPolicy CPUSchedulingPriority
CPUSchedulingResetOnFork CPUAffinity NUMAPolicy NUMAMask IOSchedulingClass IOSchedulingPriority ProtectSystem ProtectHome
RuntimeDirectory StateDirectory CacheDirectory LogsDirectory ConfigurationDirectory RuntimeDirectoryMode StateDirectoryMode
CacheDirectoryMode LogsDirectoryMode ConfigurationDirectoryMode RuntimeDirectoryPreserve TimeoutCleanSec ReadWritePaths
ReadOnlyPaths InaccessiblePaths ExecPaths NoExecPaths ReadWriteDirectories ReadOnlyDirectories InaccessibleDirectories
TemporaryFileSystem PrivateTmp PrivateDevices PrivateNetwork NetworkNamespacePath PrivateIPC IPCNamespacePath PrivateUsers
PrivateMounts ProtectHostname ProtectClock ProtectKernelTunables ProtectKernelModules ProtectKernelLogs ProtectControlGroups
RestrictAddressFamilies RestrictFileSystems RestrictNamespaces LockPersonality MemoryDenyWriteExecute RestrictRealtime
RestrictSUIDSGID RemoveIPC MountFlags SystemCallFilter SystemCallErrorNumber SystemCallArchitectures SystemCallLog Environment
EnvironmentFile PassEnvironment UnsetEnvironment StandardInput StandardOutput StandardError StandardInputText
StandardInputData LogLevelMax LogExtraFields LogRateLimitIntervalSec LogRateLimitBurst LogNamespace SyslogIdentifier
SyslogFacility SyslogLevel SyslogLevelPrefix TTYPath TTYReset TTYVHangup TTYRows TTYColumns TTYVTDisallocate LoadCredential
LoadCredentialEncrypted SetCredential SetCredentialEncrypted UtmpIdentifier UtmpMode KillMode KillSignal RestartKillSignal
SendSIGHUP SendSIGKILL FinalKillSignal WatchdogSignal ExecSearchPath`;

/** The settings of all unit types that have a control group, from systemd.resource-control(5). */
const RESOURCES = `
Slice Delegate DisableControllers CPUAccounting CPUWeight StartupCPUWeight CPUShares StartupCPUShares CPUQuota CPUQuotaPeriodSec
AllowedCPUs StartupAllowedCPUs AllowedMemoryNodes StartupAllowedMemoryNodes MemoryAccounting MemoryMin MemoryLow MemoryHigh
MemoryMax MemorySwapMax MemoryLimit DefaultMemoryMin DefaultMemoryLow TasksAccounting TasksMax IOAccounting IOWeight
StartupIOWeight IODeviceWeight IOReadBandwidthMax IOWriteBandwidthMax IOReadIOPSMax IOWriteIOPSMax IODeviceLatencyTargetSec
BlockIOAccounting BlockIOWeight StartupBlockIOWeight BlockIODeviceWeight BlockIOReadBandwidth BlockIOWriteBandwidth
IPAccounting IPAddressAllow IPAddressDeny IPIngressFilterPath IPEgressFilterPath BPFProgram SocketBindAllow SocketBindDeny
RestrictNetworkInterfaces DeviceAllow DevicePolicy ManagedOOMSwap ManagedOOMMemoryPressure ManagedOOMMemoryPressureLimit
ManagedOOMPreference NetClass`;

const SERVICE = `
Type ExitType GuessMainPID RemainAfterExit PIDFile BusName ExecStart ExecStartPre ExecStartPost ExecCondition ExecReload ExecStop
ExecStopPost RestartSec TimeoutStartSec TimeoutStopSec TimeoutAbortSec TimeoutSec TimeoutStartFailureMode
TimeoutStopFailureMode RuntimeMaxSec RuntimeRandomizedExtraSec WatchdogSec Restart SuccessExitStatus
RestartPreventExitStatus RestartForceExitStatus RootDirectoryStartOnly NonBlocking NotifyAccess Sockets
FileDescriptorStoreMax USBFunctionDescriptors USBFunctionStrings OOMPolicy OpenFile PermissionsStartOnly StartLimitInterval
StartLimitBurst StartLimitAction FailureAction RebootArgument SysVStartPriority BusPolicy`;

const TIMER = `
OnActiveSec OnBootSec OnStartupSec OnUnitActiveSec OnUnitInactiveSec OnCalendar OnClockChange OnTimezoneChange AccuracySec
RandomizedDelaySec FixedRandomDelay Persistent WakeSystem RemainAfterElapse Unit`;

const PATH = `
PathExists PathExistsGlob PathChanged PathModified DirectoryNotEmpty Unit MakeDirectory DirectoryMode TriggerLimitIntervalSec
TriggerLimitBurst`;

const SECTIONS: Readonly<Record<string, readonly string[]>> = {
  Unit: [UNIT, CHECKS.replace(/\w+/g, 'Condition$& Assert$&')],
  Install: [INSTALL],
  Service: [SERVICE, EXECUTION, RESOURCES],
  Timer: [TIMER],
  Path: [PATH],
  Slice: [RESOURCES],
};

const known = new Map<string, ReadonlySet<string>>();

/**
 * Returns systemd's warning for an unknown setting name. Returns null if the name is valid or the section's settings
 * are not listed here.
 */
export function unknownKeyWarning(section: string, name: string): string | null {
  const lists = entryOf(SECTIONS, section);
  if (!lists || name.startsWith('X-')) return null;
  const names = known.get(section) ?? new Set(lists.join(' ').trim().split(/\s+/));
  known.set(section, names);
  return names.has(name) ? null : `Unknown key name '${name}' in section '${section}', ignoring.`;
}
