import type { Services } from '../../kit/family';
import { debianSsh, hostKeyGeneration, sshd } from './server';

export const services: Services = {
  units: { 'sshd.service': sshd, 'ssh.service': debianSsh, 'sshd-keygen@.service': hostKeyGeneration },
};
