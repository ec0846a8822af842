import { useMessages } from '../../messages';
import { useSettings } from '../../shared/state/settings';
import { SaveAllButton } from '../portfolio/SaveAllButton';
import { heightOf, skillMap } from '../skills/levels';
import { skillMessages } from '../skills/messages';
import { useRecord } from '../skills/use-record';
import { Achievements } from './Achievements';
import { ContinueButton } from './ContinueButton';
import { pathMessages } from './messages';
import styles from './path.module.css';
import { usePath } from './use-path';
import '../catalogue/catalogue.css';

/** The end of the course. */
export default function FinishPage() {
  const t = useMessages(pathMessages).finish;
  const { workText } = useMessages(skillMessages);
  const language = useSettings((settings) => settings.language);
  const { units, current, hasBegun } = usePath();
  const skills = skillMap(useRecord()).flatMap(({ skill, level }) =>
    heightOf(level) >= heightOf('unaided') ? skill.title : [],
  );
  return (
    <div className={`site-content ${styles.finish}`}>
      <Achievements units={units} skills={skills} language={language} />
      {current && (
        <p className="catalogue-bar">
          <ContinueButton item={current} hasBegun={hasBegun} />
        </p>
      )}
      <h2>{t.keep}</h2>
      <p className="site-lead">{workText}</p>
      <SaveAllButton />
    </div>
  );
}
