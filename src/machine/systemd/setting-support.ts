import { entryOf } from '../../kernel/records';
import { type SupportTable, unsimulatedAmong } from '../../kernel/support';
import type { UnitDefinition } from '../unitfile';
import { unknownKeyWarning } from './directives';

const CHECKS = `ACPower Architecture CPUFeature CPUs Capability ControlGroupController Credential DirectoryNotEmpty
  Environment FileIsExecutable FileNotEmpty Firmware FirstBoot Group Host KernelCommandLine KernelVersion
  Memory NeedsUpdate OSRelease PathExists PathExistsGlob PathIsDirectory PathIsEncrypted PathIsMountPoint
  PathIsReadWrite PathIsSymbolicLink Security User Virtualization`;

const UNIT: SupportTable = {
  works: `Description Documentation SourcePath DefaultDependencies StopWhenUnneeded RefuseManualStart RefuseManualStop
    AllowIsolate CollectMode Requires Requisite Wants BindsTo PartOf Conflicts Before After OnFailure OnSuccess
    PropagatesReloadTo StartLimitIntervalSec StartLimitBurst StartLimitAction FailureAction SuccessAction Alias
    Also DefaultInstance RequiredBy WantedBy RequiresMountsFor ${CHECKS.replace(/\w+/g, 'Condition$& Assert$&')}`,
  restUnsimulated: true,
  decisive: 'Upholds BindTo PropagatesStopTo StopPropagatedFrom JobTimeoutSec JobTimeoutAction StartLimitInterval',
};

/** The harmless settings tune scheduling, accounting and what is logged about a process. */
const SERVICE: SupportTable = {
  works: `Type BusName RemainAfterExit PIDFile NotifyAccess ExecCondition ExecStartPre ExecStart ExecStartPost
    ExecReload ExecStop ExecStopPost Restart RestartSec RestartForceExitStatus RestartPreventExitStatus
    SuccessExitStatus TimeoutSec TimeoutStartSec TimeoutStopSec RuntimeMaxSec KillMode KillSignal SendSIGKILL
    User Group WorkingDirectory Environment EnvironmentFile UnsetEnvironment StandardOutput StandardError
    SyslogIdentifier RuntimeDirectory RuntimeDirectoryPreserve StateDirectory CacheDirectory LogsDirectory
    ConfigurationDirectory`,
  harmless: `BlockIOAccounting CPUAccounting IOAccounting IPAccounting MemoryAccounting TasksAccounting BlockIOWeight
    IOWeight IODeviceWeight IOSchedulingPriority CPUSchedulingPriority CPUSchedulingResetOnFork MemoryLow
    MemoryMin NUMAMask NUMAPolicy TimerSlackNSec CoredumpFilter KeyringMode Delegate IgnoreSIGPIPE
    LogRateLimitBurst LogRateLimitIntervalSec`,
  unsimulated: `ProtectProc=default ProcSubset=all DevicePolicy=auto UMask=0022 Nice=0 StandardInput=null WatchdogSec=0
    ExitType=main GuessMainPID=yes RuntimeDirectoryMode=0755 StateDirectoryMode=0755 CacheDirectoryMode=0755
    LogsDirectoryMode=0755 ConfigurationDirectoryMode=0755`,
  restUnsimulated: true,
  decisive: `WatchdogSec FailureAction StartLimitAction StartLimitBurst StartLimitInterval DynamicUser RootDirectory
    BindPaths PrivateNetwork ProtectSystem ReadOnlyPaths InaccessiblePaths IPAddressDeny TimeoutStopFailureMode
    FinalKillSignal`,
};

/** By section. Files of the other unit types are reported as a whole. */
export const UNIT_SETTINGS: Readonly<Record<string, SupportTable>> = {
  Unit: UNIT,
  Service: SERVICE,
  Timer: {
    works: `OnActiveSec OnBootSec OnStartupSec OnUnitActiveSec OnUnitInactiveSec OnCalendar AccuracySec RandomizedDelaySec
      Persistent RemainAfterElapse Unit`,
    harmless: 'WakeSystem',
    unsimulated: 'OnClockChange OnTimezoneChange FixedRandomDelay',
  },
  Mount: {
    works: 'What Where Type Options',
    unsimulated: 'DirectoryMode=0755 ForceUnmount LazyUnmount ReadWriteOnly SloppyOptions TimeoutSec',
    decisive: 'ForceUnmount LazyUnmount',
  },
  Swap: { works: 'What', unsimulated: 'Options=defaults Priority TimeoutSec' },
};

const OFF = /^(no|false|off)$/i;

/** The settings of a unit that are not simulated, with their section's table. Misspelt ones are systemd's to report. */
export function unsimulatedUnitSettings({ sections }: UnitDefinition): { name: string; table: SupportTable }[] {
  return Object.entries(UNIT_SETTINGS).flatMap(([section, table]) => {
    const given = [...new Map(entryOf(sections, section))].filter(
      ([name, value]) => !OFF.test(value) && !name.startsWith('X-') && unknownKeyWarning(section, name) === null,
    );
    return unsimulatedAmong(table, given).map((name) => ({ name, table }));
  });
}
