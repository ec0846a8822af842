import { plural } from '../../../kit/text';
import { said } from '../quorum/tools';
import { error, info, quoteList, type Report } from '../reports';
import type { RemoteHost } from '../rpc/client';

/** A fence agent's exit status for a target that is off. */
const FENCED = 2;

/** What a node needs to register with a device's new disks. */
interface Registration {
  readonly agent: string;
  /** The node's name or reservation key, whichever the agent takes. */
  readonly plug: string;
  readonly kept: readonly string[];
  readonly added: readonly string[];
}

/**
 * Lets a node use the added disks, unless it is locked out of the kept ones. Gives what to report, if anything.
 * `examples/scsi-unfencing.txt` shows each call that the real pcs makes of the agent.
 */
export async function unfenceDisks(
  node: RemoteHost,
  { agent, plug, kept, added }: Registration,
): Promise<Report | null> {
  const ask = (action: string, ...disks: string[]) =>
    node.capture([agent, `--action=${action}`, ...disks, `--plug=${plug}`]);
  const closed: string[] = [];
  for (const disk of kept) {
    const answer = await ask('status', `--devices=${disk}`);
    if (answer.status === FENCED) closed.push(disk);
    else if (answer.status !== 0)
      return error(`Unfencing failed, unable to check status of device '${disk}': ${said(answer)}`);
  }

  if (closed.length > 0)
    return info(
      `Unfencing skipped, ${plural(closed, 'device')} ${quoteList(closed)} ${plural(closed, 'is', 'are')} fenced`,
    );
  const answer = await ask('on', '--devices', added.join(','));
  return answer.status === 0 ? null : error(`Unfencing failed:\n${said(answer)}`);
}
