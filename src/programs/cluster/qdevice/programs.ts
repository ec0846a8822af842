import type { Program } from '../../../shell/process';
import { qdevice } from './corosync-qdevice';
import { qdeviceCertutil } from './corosync-qdevice-net-certutil';
import { qdeviceTool } from './corosync-qdevice-tool';
import { qnetd } from './corosync-qnetd';
import { qnetdCertutil } from './corosync-qnetd-certutil';
import { qnetdTool } from './corosync-qnetd-tool';

export const programs: Readonly<Record<string, Program>> = {
  'corosync-qdevice': qdevice,
  'corosync-qdevice-net-certutil': qdeviceCertutil,
  'corosync-qdevice-tool': qdeviceTool,
  'corosync-qnetd': qnetd,
  'corosync-qnetd-certutil': qnetdCertutil,
  'corosync-qnetd-tool': qnetdTool,
};
