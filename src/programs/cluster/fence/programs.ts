import type { ProgramTable } from '../../../shell/process';
import { fenceApc } from './vendors/fence-apc';
import { fenceApcSnmp } from './vendors/fence-apc-snmp';
import { fenceBladecenter } from './vendors/fence-bladecenter';
import { fenceCiscoUcs } from './vendors/fence-cisco-ucs';
import { fenceEps } from './vendors/fence-eps';
import { fenceIlo } from './vendors/fence-ilo';
import { fenceVmwareRest } from './vendors/fence-vmware-rest';
import { fenceVmwareSoap } from './vendors/fence-vmware-soap';

/** Agents for vendors' devices. Only `fence_apc` has one to find; the others accept their options and fail to connect. */
export const programs: ProgramTable = {
  fence_apc: fenceApc,
  fence_apc_snmp: fenceApcSnmp,
  fence_bladecenter: fenceBladecenter,
  fence_cisco_ucs: fenceCiscoUcs,
  fence_eaton_snmp: fenceApcSnmp,
  fence_emerson: fenceApcSnmp,
  fence_eps: fenceEps,
  fence_ibmblade: fenceApcSnmp,
  fence_ifmib: fenceApcSnmp,
  fence_ilo: fenceIlo,
  fence_ilo2: fenceIlo,
  fence_ipdu: fenceApcSnmp,
  fence_tripplite_snmp: fenceApcSnmp,
  fence_vmware_rest: fenceVmwareRest,
  fence_vmware_soap: fenceVmwareSoap,
};
