/** The mistakes in checks of a whole network or set of nodes. */
import { isIpv4, parseCidr } from '../../../network/addresses';
import type { Mistake } from '../../../text/mistake';
import { FIRST_FORMAT, featuresOf } from '../features';
import { FIELDS } from '../mistakes';
import type { Problem } from '../problem';
import type { BehaviourFile, LabFile } from '../schema';
import type { Source } from './source';

const isNetwork = (text: string) => text.includes('/') && isIpv4(parseCidr(text)?.address ?? '');

function formatMistake({ reachable, exports, admits, takesOver }: BehaviourFile): Mistake | undefined {
  const used = {
    reachable,
    exports,
    only: admits?.only ?? takesOver?.only,
    'admits.from': admits?.from.includes('/'),
    'takesOver.on': Array.isArray(takesOver?.on),
  };
  const [name] = Object.entries(used).find(([, value]) => value) ?? [];
  return name === undefined ? undefined : FIELDS.needsFormat(name, FIRST_FORMAT.boundaryChecks);
}

function networkMistake({ exports, admits }: BehaviourFile): Mistake | undefined {
  const takesNetwork = admits && !isIpv4(admits.from) && (admits.only || admits.from.includes('/'));
  const network = takesNetwork ? admits.from : exports?.to;
  return network === undefined || isNetwork(network) ? undefined : FIELDS.notNetwork(network);
}

export function boundaryProblems(file: LabFile, source: Source): Problem[] {
  const mistakeOf = featuresOf(file).boundaryChecks ? networkMistake : formatMistake;
  const lists = [
    ...file.goals.map(({ checks = [] }, at) => ({ checks, path: ['goals', at, 'checks'] })),
    ...(file.exam ?? []).map(({ expect }, at) => ({ checks: expect, path: ['exam', at, 'expect'] })),
  ];

  return lists.flatMap(({ checks, path }) =>
    checks.flatMap((check, at) => {
      const mistake = mistakeOf(check);
      return mistake ? source.problem([...path, at], mistake) : [];
    }),
  );
}
