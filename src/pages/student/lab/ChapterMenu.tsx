import { CHAPTERS } from '../../../lab/worlds/chapters';
import { useTranslate } from '../../messages';
import { act } from '../../shared/state/actions';
import { useSession } from '../../shared/state/session';
import { MenuButton } from '../../shared/ui/MenuButton';

const NAME = { ko: '장', en: 'Chapter' };
const PURPOSE = { ko: '장을 마친 상태에서 시작', en: 'Begin where a chapter ends' };

/** Loads the machines as they are at the end of a chapter, for students catching up. The open lab's work is kept. */
export function ChapterMenu() {
  const translate = useTranslate();
  const world = useSession((session) => session.view.world);
  const items = () =>
    Object.entries(CHAPTERS).map(([chapter, title]) => ({
      label: translate(title),
      checked: world === `after-${chapter}`,
      run: () => act.openChapter(chapter),
    }));
  return (
    <MenuButton label={translate(PURPOSE)} title={translate(PURPOSE)} items={items}>
      {translate(NAME)} ▾
    </MenuButton>
  );
}
