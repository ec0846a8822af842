import type { Translated } from '../../text/translated';

/** The sentence that follows what a test has seen, and says in which scenario. */
export const scenarioText = ({ ko, en }: Translated): Translated => ({
  ko: `“${ko}” 테스트에서 일어난 일입니다.`,
  en: `This happened in the test “${en}”.`,
});

export const switchedOnText = (machines: readonly string[]): Translated => ({
  ko: `${machines.join(', ')} 수동으로 켬`,
  en: `${machines.join(', ')} switched on by hand`,
});
