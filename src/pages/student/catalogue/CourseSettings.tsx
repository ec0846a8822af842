import { useMessages } from '../../messages';
import { ToolChoice } from '../../shared/tools/ToolChoice';
import { recordEdition, useProgress } from '../course/progress';
import { EditionSwitch } from './EditionSwitch';
import { catalogueMessages } from './messages';

/** The choices that make the course match a lecture. */
export function CourseSettings() {
  const t = useMessages(catalogueMessages);
  const { edition } = useProgress();

  return (
    <section>
      <h2>{t.settings}</h2>
      <div className="catalogue-options">
        <ToolChoice />
        <EditionSwitch value={edition} choose={recordEdition} />
      </div>
    </section>
  );
}
