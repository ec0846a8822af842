/** Finds the faults that an exercise's sentences describe, or its commands cause. */
import { clusterNetworks, nodesOf } from '../../faults/scene';
import type { PromisedFault } from '../../lab/format/promise-schema';
import type { World } from '../../world/world';
import { isMentioned, sentencesIn } from '../patterns';

export interface DescribedFault {
  readonly kind: PromisedFault;
  /** The sentence or the command. */
  readonly source: string;
}

/** What `cut` stands for depends on the cluster. */
type Kind = PromisedFault | 'cut';

/** The first that fits a line counts. */
const COMMANDS: readonly (readonly [Kind, RegExp])[] = [
  ['panic', /echo +["']?c["']? *> *\/proc\/sysrq-trigger/],
  ['power-off', /\bvirsh destroy\b|\bpoweroff\b|\bhalt -f\b|echo +["']?o["']? *> *\/proc\/sysrq-trigger/],
  ['freeze', /\bvirsh suspend\b/],
  ['reboot', /(^|[;&|] *|sudo |systemctl |virsh )reboot\b|\bshutdown -r\b/],
  ['standby', /\b(pcs|crm) (node|cluster) standby\b/],
  ['corosync', /\b(pkill|killall)\b.*\bcorosync(?!-)|\bpcs cluster kill\b/],
  ['quorum-device', /\b(stop|pkill|killall)\b.*\bcorosync-qnetd\b|\bpcs qdevice (stop|kill)\b/],
  ['cut', /\bfirewall-cmd\b.*--(panic-on|remove-service[= ]high-availability)/],
  ['cut', /\biptables\b.* -[AI] .*-j (DROP|REJECT)\b|\bdomif-setlink\b.* down\b/],
  // An interface that comes up again in the same line is only given its new settings.
  ['cut', /^(?!.*\b(up|ifup|connect)\b).*(\bip link set\b.* down\b|\bifdown\b|\bnmcli d\w* disconnect\b)/],
];

const NODE = String.raw`(node\w*|machine|server)`;
const BREAKS = String.raw`\b(cut|pull(ed|s)?|unplug(ged|s)?|disconnect(ed|s)?|fails?|lost|loses?|breaks?|broken|goes down)\b`;
const BREAKS_KO = '(끊|뽑|단절|분리|장애)';

/** The first whose patterns all fit a sentence counts. */
const SENTENCES: readonly (readonly [Kind, ...RegExp[]])[] = [
  ['storage-path', /\b(storage|iSCSI|SAN) (path|network|link|cable)|\bpaths? to the\b/i, new RegExp(BREAKS, 'i')],
  ['storage-path', /(스토리지|iSCSI|SAN) ?(경로|네트워크|링크|케이블)/i, new RegExp(BREAKS_KO)],
  ['quorum-device', /\b(quorum device|qnetd|qdevice)\b[^,.]* (fails|dies|stops|is lost|goes down)\b/i],
  ['quorum-device', /(쿼럼 장치|qnetd|qdevice)[^,.]*(멈추|멈춰|죽|다운|끊)/i],
  ['uplink', /\b(uplink|public (network|link|cable))\b/i, new RegExp(BREAKS, 'i')],
  ['uplink', /업링크|서비스 (네트워크|링크)/, new RegExp(BREAKS_KO)],
  ['cut', /\b(?<!symbolic )(links?|cables?|heartbeat|interconnect)\b/i, new RegExp(BREAKS, 'i')],
  ['cut', /(?<!심볼릭 )링크|케이블|하트비트|노드 (간|사이)/, /끊|뽑|단절/],
  ['cut', /\b(network|cluster) (is )?(partition(ed)?|splits?)\b|\b(cause|simulate|provoke) a split[ -]brain\b/i],
  ['cut', /네트워크[가를]? ?(분할|단절|분리)|클러스터가 갈라/],
  ['panic', /\bkernel panics?\b|커널 패닉/i],
  ['freeze', new RegExp(String.raw`\b${NODE} (freezes|hangs|is frozen)\b|\bfreeze (the |a |one )?${NODE}`, 'i')],
  ['freeze', /(노드|node\d+)[이가]? ?(멈추|멈춰|멈춘|얼어|응답하지 않)/],
];

const FORBIDS = /\b(do not|don't|never) (run|cut|pull|unplug|disconnect|freeze|reboot)\b|지 (마십시오|마세요|말 것)/i;
const SURVIVES = /\b(wins?|surviv\w+|stays? (up|on)|(not|never) be fenced)\b|이기|이겨|살아남|펜싱되(지 않|면 안)/i;

function kindOfCut(world: World, text: string): PromisedFault {
  const isWhole = /\b(both|all|every)\b|모두|모든|panic-on|high-availability|partition|split|분할|갈라/i.test(text);
  if (clusterNetworks(world).length > 1 && !isWhole) return 'link';

  return nodesOf(world).length > 2 ? 'isolate' : 'split';
}

/** Each kind once, with the first place that has it. `world` is the solved one. */
export function describedFaults(prose: string, commands: string, world: World): DescribedFault[] {
  const typed = commands.split('\n').map((source) => ({
    source,
    kind: COMMANDS.find(([, pattern]) => pattern.test(source.trim()))?.[0],
  }));
  const said = sentencesIn(prose)
    .filter((sentence) => !FORBIDS.test(sentence))
    .map((source) => ({
      source,
      kind: SENTENCES.find(([, ...patterns]) => patterns.every((pattern) => pattern.test(source)))?.[0],
    }));

  const found = new Map<PromisedFault, DescribedFault>();
  for (const { kind: seen, source } of [...typed, ...said]) {
    const kind = seen === 'cut' ? kindOfCut(world, source) : seen;
    if (kind && !found.has(kind)) found.set(kind, { kind, source: source.replace(/\s+/g, ' ').trim() });
  }
  return [...found.values()];
}

/** The nodes that the text names where it speaks of who survives. Otherwise students may choose the winner of a fence race. */
export const namedSurvivors = (prose: string, world: World): string[] =>
  nodesOf(world).filter((node) => sentencesIn(prose).some((each) => SURVIVES.test(each) && isMentioned(each, node)));
