import { findUser, groupsOf } from '../../../machine/accounts';
import type { Process } from '../../../shell/process';

export interface Identity {
  uid: number;
  gid: number;
  groups: number[];
}

export function identity(process: Process, operand: string | null): Identity | undefined {
  const { machine, credentials } = process;
  if (operand === null) {
    const others = credentials.groups.filter((gid) => gid !== credentials.gid);
    return { uid: credentials.uid, gid: credentials.gid, groups: [credentials.gid, ...others] };
  }
  const user = findUser(machine, operand) ?? (/^\d+$/.test(operand) ? findUser(machine, Number(operand)) : undefined);
  return user && { uid: user.uid, gid: user.gid, groups: groupsOf(machine, user) };
}
