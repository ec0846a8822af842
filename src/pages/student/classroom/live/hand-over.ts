import { studentSeed } from '../../../../lab/format/variables';
import { browserStorage } from '../../../shared/state/browser-storage';
import { prepareWorld } from '../../../shared/state/entry';
import { useLabModes } from '../../../shared/state/lab-modes';
import { forgetScreens } from '../../../shared/terminals/pool';
import { mergePageState, pageState } from '../../portfolio/page-state';
import { askPortfolio } from '../../portfolio/work';
import { clearAnswers } from '../../skills/clear-answers';

const LAST_KEY = 'quorate.last-member';
const keyOf = (name: string) => `quorate.progress-of.${studentSeed(name)}`;

/**
 * On a shared computer, puts the last student's progress aside and brings back this one's. Signing out doesn't do it,
 * because students keep their progress after the class.
 */
export async function handOverTo(name: string): Promise<void> {
  const last = browserStorage.read(LAST_KEY);
  if (last !== null && keyOf(last) !== keyOf(name))
    await prepareWorld(async () => {
      const own = JSON.parse(browserStorage.read(keyOf(name)) ?? '{}');
      const { syllabus: _, ...page } = await pageState();
      const marks = await askPortfolio('exchangeMarks', own.marks ?? {});
      browserStorage.write(keyOf(last), JSON.stringify({ page, marks }));
      forgetScreens();
      clearAnswers();
      useLabModes.setState({}, true);
      await mergePageState(own.page);
    }, 'stored');
  browserStorage.write(LAST_KEY, name);
}
