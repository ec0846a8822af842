import { localMembership } from '../../../../corosync/membership';
import { readCib } from '../../../../pacemaker/cib/access';
import { rightsOf } from '../../../../pacemaker/cib/acl';
import { CibError } from '../../../../pacemaker/cib/errors';
import type { CibOperation } from '../../../../pacemaker/cib/operations';
import { createPatch } from '../../../../pacemaker/cib/patch';
import type { Process } from '../../../../shell/process';
import type { Element } from '../../../../world/xml';
import { childNamed, copyElement } from '../../../../xml/walk';
import { counted } from '../../../kit/text';
import type { Pcs } from '../context';
import { NoCibError, PcsError } from '../errors';
import { applyOperation, clientOf, LIVE } from './apply';
import { sameElement } from './compare';
import type { CibStore } from './store';

/** The CIB of the running cluster, as this machine's daemon has it. */
export class LiveStore implements CibStore {
  readonly file = null;
  #loaded: Element | null = null;

  constructor(readonly process: Process) {}

  prepare(): void {}

  async load(): Promise<Element> {
    try {
      const cib = copyElement(readCib(this.process.world, this.process.machineName, LIVE, clientOf(this.process)));
      this.#loaded = copyElement(cib);
      return cib;
    } catch (failure) {
      if (failure instanceof CibError) throw new NoCibError(failure.message);
      throw failure;
    }
  }

  async save(cib: Element): Promise<void> {
    const configuration = childNamed(cib, 'configuration');
    const before = this.#loaded && childNamed(this.#loaded, 'configuration');
    if (!configuration || (before && sameElement(before, configuration))) return;

    // A replacement would delete what ACLs hide from this user.
    const patch = this.#loaded && this.#isUnderAcls && createPatch(this.#loaded, cib, { withoutVersions: true });
    await this.apply(
      patch ? { kind: 'patch', input: patch } : { kind: 'replace', section: 'configuration', input: configuration },
    );
    this.#loaded = copyElement(cib);
  }

  get #isUnderAcls(): boolean {
    const cib = this.process.machine.pacemaker?.cib;
    return cib ? rightsOf(cib, clientOf(this.process).user) !== 'all' : false;
  }

  async apply(operation: CibOperation): Promise<void> {
    applyOperation(this.process, LIVE, operation);
  }
}

/** Name of this machine's node as the cluster knows it. */
export function localNodeName(pcs: Pcs): string {
  const { world, machineName, machine } = pcs.process;
  if (machine.pacemaker?.remote) return machine.pacemaker.nodeName;
  const membership = localMembership(world, machineName);
  return membership?.members.find((member) => member.nodeId === membership.localNodeId)?.name ?? machine.hostname;
}

/** Waits until the cluster has nothing left to do, at most `seconds` (0: as long as crm_resource waits). */
export async function waitForIdle(pcs: Pcs, seconds: number): Promise<void> {
  const limit = seconds === 0 ? '' : ` (timeout: ${counted(seconds, 'second')})`;
  pcs.note(`Waiting for the cluster to apply configuration changes${limit}...`);
  await waitSilently(pcs, seconds);
}

/** As `waitForIdle`, for the commands that don't tell of it. */
export async function waitSilently(pcs: Pcs, seconds: number): Promise<void> {
  await pcs.flush();
  const argv = ['crm_resource', '--wait', ...(seconds === 0 ? [] : [`--timeout=${seconds}`])];
  const result = await pcs.process.capture(argv);
  if (result.status === 0) return;
  const why = `${result.stderr}${result.stdout}`.trim();
  const TIMEOUT = 124;
  throw new PcsError(result.status === TIMEOUT ? `waiting timeout\n\n${why}` : why);
}
