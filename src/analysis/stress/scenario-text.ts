import type { Translated } from '../../text/translated';

/** The sentence that follows what a test has seen, and says in which scenario. */
export const scenarioText = ({ ko, en }: Translated): Translated => ({
  ko: `“${ko}” 시나리오를 테스트했습니다.`,
  en: `The test ran the scenario “${en}”.`,
});

export const switchedOnText = (machines: readonly string[]): Translated => ({
  ko: `${machines.join(', ')} 수동으로 켬`,
  en: `${machines.join(', ')} switched on by hand`,
});
