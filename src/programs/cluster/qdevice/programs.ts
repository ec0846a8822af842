import type { Program } from '../../../shell/process';
import { qdeviceCertutil, qnetdCertutil } from './certutil';
import { qdevice, qnetd } from './daemons';
import { qdeviceTool } from './qdevice-tool';
import { qnetdTool } from './qnetd-tool';

export const programs: Readonly<Record<string, Program>> = {
  'corosync-qdevice': qdevice,
  'corosync-qdevice-net-certutil': qdeviceCertutil,
  'corosync-qdevice-tool': qdeviceTool,
  'corosync-qnetd': qnetd,
  'corosync-qnetd-certutil': qnetdCertutil,
  'corosync-qnetd-tool': qnetdTool,
};
