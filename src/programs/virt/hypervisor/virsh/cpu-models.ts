import { namesIn } from '../../../../kernel/support';

/** The model that every simulated machine has in /proc/cpuinfo. */
export const HOST_MODEL = 'Skylake-Server-IBRS';

/** The x86 processors that libvirt 9.0.0 knows, in its order. */
export const CPU_MODELS = namesIn(`
  486 pentium pentium2 pentium3 pentiumpro coreduo n270 core2duo qemu32 kvm32 cpu64-rhel5 cpu64-rhel6 qemu64 kvm64
  Conroe Penryn Nehalem Nehalem-IBRS Westmere Westmere-IBRS SandyBridge SandyBridge-IBRS IvyBridge IvyBridge-IBRS
  Haswell-noTSX Haswell-noTSX-IBRS Haswell Haswell-IBRS Broadwell-noTSX Broadwell-noTSX-IBRS Broadwell Broadwell-IBRS
  Skylake-Client Skylake-Client-IBRS Skylake-Client-noTSX-IBRS Skylake-Server Skylake-Server-IBRS
  Skylake-Server-noTSX-IBRS Cascadelake-Server Cascadelake-Server-noTSX Icelake-Client Icelake-Client-noTSX
  Icelake-Server Icelake-Server-noTSX Cooperlake Snowridge athlon phenom Opteron_G1 Opteron_G2 Opteron_G3 Opteron_G4
  Opteron_G5 EPYC EPYC-IBPB EPYC-Rome EPYC-Milan Dhyana`);

/** Whether the host has all features of a model: it must be generic, or one of Intel's that is not newer. */
export function isUsableModel(model: string): boolean {
  return CPU_MODELS.indexOf(model) < CPU_MODELS.indexOf('Cascadelake-Server');
}
