import { findGroup, findUser } from '../../machine/accounts';
import { profileOf } from '../../machine/distribution/profile';
import { peekInode, readFileIfThere } from '../../machine/files';
import { globFiles } from '../../shell/fnmatch';
import type { Machine } from '../../world/machine';

/** All that the reader of a configuration sees of a machine. */
export class ConfigInputs {
  readonly #machine: Machine;

  constructor(machine: Machine) {
    this.#machine = machine;
  }

  get flavour() {
    return profileOf(this.#machine).httpd;
  }

  readonly kind = (path: string) => peekInode(this.#machine, path)?.kind;
  readonly text = (path: string) => readFileIfThere(this.#machine, path);
  readonly glob = (pattern: string) => globFiles(this.#machine, pattern);
  readonly uid = (user: string) => findUser(this.#machine, user)?.uid;
  readonly gid = (group: string) => findGroup(this.#machine, group)?.gid;
}
