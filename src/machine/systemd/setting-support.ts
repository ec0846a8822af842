import { namesIn, type SupportTable } from '../../kernel/support';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { behaviourOf } from '../service';
import { noticeSettings } from '../support-notice';
import type { UnitDefinition } from '../unitfile';
import { packagedDefinition } from '../unitload';

/** The settings of [Service] that confine, limit or prepare a process, and have no effect here. */
export const SERVICE_SETTINGS: SupportTable = {
  unsimulated: `RootDirectory RootImage MountAPIVFS ProtectProc=default ProcSubset=all BindPaths BindReadOnlyPaths MountImages
    ExtensionImages ExtensionDirectories DynamicUser SupplementaryGroups PAMName CapabilityBoundingSet AmbientCapabilities
    NoNewPrivileges SecureBits SELinuxContext ProtectSystem ProtectHome ReadWritePaths ReadOnlyPaths InaccessiblePaths ExecPaths
    NoExecPaths ReadWriteDirectories ReadOnlyDirectories InaccessibleDirectories TemporaryFileSystem PrivateTmp PrivateDevices
    PrivateNetwork NetworkNamespacePath PrivateIPC IPCNamespacePath PrivateUsers PrivateMounts ProtectHostname ProtectClock
    ProtectKernelTunables ProtectKernelModules ProtectKernelLogs ProtectControlGroups RestrictAddressFamilies RestrictFileSystems
    RestrictNamespaces LockPersonality MemoryDenyWriteExecute RestrictRealtime RestrictSUIDSGID RemoveIPC MountFlags
    SystemCallFilter SystemCallArchitectures IPAddressAllow IPAddressDeny SocketBindAllow SocketBindDeny
    RestrictNetworkInterfaces DeviceAllow DevicePolicy=auto
    LimitCPU LimitFSIZE LimitDATA LimitSTACK LimitCORE LimitAS LimitNOFILE LimitNPROC LimitMEMLOCK LimitLOCKS LimitSIGPENDING
    LimitMSGQUEUE LimitNICE LimitRTPRIO LimitRTTIME CPUQuota MemoryHigh MemoryMax MemorySwapMax MemoryLimit TasksMax
    IOReadBandwidthMax IOWriteBandwidthMax IOReadIOPSMax IOWriteIOPSMax
    UMask=0022 Nice=0 CPUSchedulingPolicy CPUAffinity PassEnvironment StandardInput=null StandardInputText StandardInputData
    LoadCredential LoadCredentialEncrypted SetCredential SetCredentialEncrypted WatchdogSec=0`,
};

const NAMES = new Set(namesIn(SERVICE_SETTINGS.unsimulated).map((entry) => entry.replace(/=.*/, '')));
const OFF = /^(no|false|off)$/i;

/**
 * Reports the unsimulated [Service] settings that the administrator has added to a unit. Called when the service
 * starts.
 */
export function noticeUnitSettings(world: World, machine: Machine, unit: string, definition: UnitDefinition): void {
  const given = (definition.sections.Service ?? []).filter(
    ([name]) => NAMES.has(name) && !OFF.test(definition.last('Service', name) ?? ''),
  );
  if (given.length === 0) return;
  // Administrators also put units in the vendor directory, so a unit counts as packaged only if it has a simulated
  // daemon too.
  const packaged = behaviourOf(unit) && packagedDefinition(machine, unit);
  const own = given.filter(([name, value]) => !packaged?.all('Service', name).includes(value));
  noticeSettings(world, machine.name, SERVICE_SETTINGS, own, unit);
}
