import { joined, type Translated } from '../../text/translated';
import { REVIEW } from './review-row';
import type { ScenarioResult } from './run';

const count = (number: number, noun: string) => `${number} ${noun}${number === 1 ? '' : 's'}`;

/** Whether the test has left something open, so that no findings don't mean no weakness. */
export const isInconclusive = (results: readonly ScenarioResult[]): boolean =>
  results.some(
    ({ verdict, pending, blindSpots = [], errorPages = [], standIns = [] }) =>
      verdict === 'unjudged' || pending !== undefined || [...blindSpots, ...errorPages, ...standIns].length > 0,
  );

/** What was tried and what came of it. It never calls a cluster safe. `searched`: the findings of a search of the same cluster. */
export function conclusionOf(results: readonly ScenarioResult[], findings: number, searched = 0): Translated {
  const scenarios = results.filter(({ id }) => id !== REVIEW);
  const skipped = scenarios.filter(({ verdict }) => verdict === 'skipped').length;
  const tried = scenarios.length - skipped;
  const rules = results.flatMap(({ rules = [] }) => rules).length;
  const down = scenarios.filter(({ outages }) => outages.some(({ recovered }) => !recovered)).length;
  const onBmc = scenarios.filter(({ bmcAssumption }) => bmcAssumption).length;
  const helped = scenarios.filter(({ verdict, switchedOn }) => verdict === 'passed' && switchedOn).length;
  const scope = {
    ko: `시나리오 ${scenarios.length}개${skipped ? `(${tried}개 실행, ${skipped}개 건너뜀)` : ''}와 규칙 ${rules}개`,
    en: `${count(scenarios.length, 'scenario')}${skipped ? ` (${tried} tried, ${skipped} skipped)` : ''} and ${count(rules, 'rule')}`,
  };
  const errors = scenarios.flatMap(({ errorPages = [] }) => errorPages).join(', ');
  const played = scenarios.flatMap(({ standIns = [] }) => standIns).join(', ');
  const hasSinglePoints = scenarios.some(({ verdict }) => verdict === 'single-point');
  const unjudged = scenarios.filter(({ verdict }) => verdict === 'unjudged').length;
  const reasonByWait = new Map(
    scenarios.flatMap(({ pending, reason }) => (pending && reason ? [[pending, reason] as const] : [])),
  );
  const sentences = [
    ...scenarios.flatMap(({ blindSpots = [] }) => blindSpots),
    ...reasonByWait.values(),
    unjudged > 0 && {
      ko: `따라서 시나리오 ${unjudged}개는 판정하지 않았습니다.`,
      en: `${count(unjudged, 'scenario')} could therefore not be judged.`,
    },
    errors !== '' && {
      ko: `장애가 없을 때도 클라이언트가 오류 페이지만 받아, 사이트의 내용은 시험하지 못했습니다: ${errors}.`,
      en: `Even without a fault, clients got only an error page, so the site's content was not tested: ${errors}.`,
    },
    searched > 0 && {
      ko: `탐색에서 문제 ${searched}개를 발견했습니다.`,
      en: `The search has ${count(searched, 'finding')}.`,
    },
    findings + searched > 0 || isInconclusive(results)
      ? {
          ko: `${scope.ko}에서 문제 ${findings}개를 발견했습니다.`,
          en: `${count(findings, 'finding')} in ${scope.en}.`,
        }
      : {
          ko: `이 ${scope.ko}에서는 ${hasSinglePoints ? '단일 장애점 외에 ' : ''}약점을 찾지 못했습니다.`,
          en: `No weakness in these ${scope.en}${hasSinglePoints ? ', except for single points of failure' : ''}.`,
        },
    played !== '' && {
      ko: `대역 에이전트가 맡은 서비스(${played})는 어디서 실행되는지만 확인했고, 제대로 동작하는지는 판정하지 않았습니다.`,
      en: `Stand-ins play ${played}: the test saw where they run, and whether they work is not judged.`,
    },
    down > 0 && {
      ko: `시나리오 ${down}개에서는 서비스가 끝까지 중단되었습니다.`,
      en: `A service stayed down in ${count(down, 'scenario')}.`,
    },
    helped > 0 && {
      ko: `통과한 시나리오 ${helped}개에서는 돌아오지 않는 노드를 테스트가 직접 켰습니다. 실제로는 누군가 그 노드를 켤 때까지 서비스가 중단될 수 있습니다.`,
      en: `In ${count(helped, 'scenario')} that passed, the test itself switched on a node that had stayed down. On real machines, the outage can last until someone does that.`,
    },
    onBmc > 0 && {
      ko: `시나리오 ${onBmc}개의 결과는 BMC에 별도 전원이 있다고 가정한 것입니다. BMC가 서버와 함께 전원을 잃으면, 다른 펜스 장치가 없는 한 펜싱이 실패하고 페일오버가 멈춥니다.`,
      en: `The result of ${count(onBmc, 'scenario')} assumes a BMC with power of its own. If it loses power with its server, fencing fails and the failover hangs, unless another fence device takes over.`,
    },
  ].filter((sentence) => sentence !== false);
  return joined(...sentences);
}

const ORDER = ['failed', 'single-point', 'unjudged', 'skipped', 'passed'];

export const failuresFirst = (results: readonly ScenarioResult[]): ScenarioResult[] =>
  results.toSorted((a, b) => ORDER.indexOf(a.verdict) - ORDER.indexOf(b.verdict));
