import { noticeNotSimulated } from '../../../machine/support-notice';
import { optionList, refused } from '../../kit/options';
import { program } from '../../kit/program';

/** targetclid only makes targetcli start faster. Guides enable it, so it runs, and says that it serves nobody. */
export const targetclid = program({ options: optionList(refused('-h, --help', '-v, --version')) }, async (process) => {
  process.transact((world, { name }) => noticeNotSimulated(world, name, "targetcli's use of targetclid"));
  await process.until(() => undefined);
});
