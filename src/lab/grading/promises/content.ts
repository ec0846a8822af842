/** An answer alone is no service: an error page isn't, and neither is the ping of an address whose server is gone. */
import { endpointText, problemText } from '../../../analysis/judge/messages';
import { observe } from '../../../analysis/judge/observe';
import { type Answer, ask } from '../../../analysis/judge/request';
import type { Baseline } from '../../../analysis/stress/baseline';
import { joined } from '../../../text/translated';
import type { LabPromise } from '../../format/model';
import { originOf, startOf } from '../../worlds/start-of';
import type { Failure } from '../failure';
import { MESSAGES } from './messages';
import { servicesNamed } from './services';

function errorPage({ address, port, machine, expected }: Answer): Failure | null {
  if (!machine || !expected || expected.status < 400) return null;
  const url = `http://${endpointText(address, port === 80 ? null : port)}${expected.path}`;
  return {
    reason: joined(problemText({ kind: 'http-error', machine, url, status: expected.status }), MESSAGES.noPage),
  };
}

/** What clients got at an address when the lab began, and no longer do. A server may have moved to another address or port. */
function lostSince(earlier: Answer, now: Answer, { world, endpoints, topology }: Baseline): Failure | null {
  const { address, port } = earlier;
  if (address !== now.address || port === null) return null;
  if (!endpoints.some((each) => each.port === port || (each.address === address && each.port !== null)))
    return { reason: MESSAGES.serverGone(endpointText(address, port)) };

  const { problem } = port === now.port ? ask(world, now, topology.services, { ...earlier, seen: undefined }) : now;
  return problem?.kind === 'http-error' ? { reason: joined(problemText(problem), MESSAGES.pageGone) } : null;
}

/** Null if the promised service has content. The author's own commands stand in for the client's judgement. */
export async function missingContent(promise: LabPromise, baseline: Baseline): Promise<Failure | null> {
  if (promise.commands.length > 0) return null;
  const ids = servicesNamed(baseline, promise.served).map(({ id }) => id);
  const answers = baseline.observation.addresses
    .flatMap((each) => each.answers)
    .filter(({ service }) => ids.includes(service));
  const [error] = answers.flatMap((answer) => errorPage(answer) ?? []);
  // The start may have to be built, so it is asked only if the client has settled for a ping, or for some file.
  const doubtful = answers.filter(({ port, expected }) => port === null || (expected && expected.path !== '/'));
  if (error || doubtful.length === 0) return error ?? null;

  const start = observe(await startOf(promise.lab(), originOf(baseline.world)));
  const earlier = start.addresses.flatMap((each) => each.answers);
  return doubtful.flatMap((now) => earlier.flatMap((then) => lostSince(then, now, baseline) ?? []))[0] ?? null;
}
