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

/** One run of the agent, which asks about a disk or else registers. */
interface Call {
  readonly asksAbout?: string;
  readonly options: readonly string[];
  /** The text before the agent's output, if it fails. */
  readonly failure: string;
}

/** The calls for a healthy node, as recorded in examples/scsi-unfencing.txt. */
const callsFor = ({ kept, added }: Registration): Call[] => [
  ...kept.map((disk) => ({
    asksAbout: disk,
    options: ['--action=status', `--devices=${disk}`],
    failure: `Unfencing failed, unable to check status of device '${disk}': `,
  })),
  { options: ['--action=on', '--devices', added.join(',')], failure: 'Unfencing failed:\n' },
];

/** Registers a node with the added disks. Returns the reason if it has not done so. */
export async function unfenceDisks(node: RemoteHost, registration: Registration): Promise<Report | null> {
  const barred: string[] = [];
  for (const { asksAbout, options, failure } of callsFor(registration)) {
    // A fenced node may ask, but must not gain access to anything.
    if (!asksAbout && barred.length > 0)
      return info(
        `Unfencing skipped, ${plural(barred, 'device')} ${quoteList(barred)} ${plural(barred, 'is', 'are')} fenced`,
      );

    const result = await node.capture([registration.agent, ...options, `--plug=${registration.plug}`]);
    if (asksAbout && result.status === FENCED) barred.push(asksAbout);
    else if (result.status !== 0) return error(failure + said(result));
  }
  return null;
}
