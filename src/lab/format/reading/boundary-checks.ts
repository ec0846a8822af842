/** The mistakes in checks of a whole network or set of nodes. */
import { isIpv4, parseCidr } from '../../../network/addresses';
import type { Mistake } from '../../../text/mistake';
import { FIELDS } from '../mistakes';
import type { Problem } from '../problem';
import type { BehaviourFile, LabFile } from '../schema';
import type { Source } from './source';

const isNetwork = (text: string) => text.includes('/') && isIpv4(parseCidr(text)?.address ?? '');

function networkMistake({ exports, admits }: BehaviourFile): Mistake | undefined {
  const takesNetwork = admits && !isIpv4(admits.from) && (admits.only || admits.from.includes('/'));
  const network = takesNetwork ? admits.from : exports?.to;
  return network === undefined || isNetwork(network) ? undefined : FIELDS.notNetwork(network);
}

export function boundaryProblems(file: LabFile, source: Source): Problem[] {
  const lists = [
    ...file.goals.map(({ checks = [] }, at) => ({ checks, path: ['goals', at, 'checks'] })),
    ...(file.exam ?? []).map(({ expect }, at) => ({ checks: expect, path: ['exam', at, 'expect'] })),
  ];

  return lists.flatMap(({ checks, path }) =>
    checks.flatMap((check, at) => {
      const mistake = networkMistake(check);
      return mistake ? source.problem([...path, at], mistake) : [];
    }),
  );
}
