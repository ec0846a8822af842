import { type ReactNode, useEffect } from 'react';
import { codeIn, fragmentOf, isSetCode } from '../../../drills/address';
import { useMessages } from '../../messages';
import { showError } from '../../shared/state/actions';
import { useSession } from '../../shared/state/session';
import { useLive } from '../classroom/live/membership';
import { examFragment, examOf } from '../classroom/sittings/exams';
import { navigate } from '../pages';
import { useAddress } from '../use-address';
import { askDrill } from './ask';
import { drillMessages } from './messages';
import { openLink } from './open-link';

interface Props {
  /** For a set that isn't one of drills. */
  readonly words?: { readonly nameNeeded: string; readonly openOwn: string };
  readonly children: ReactNode;
}

/** Opens the drill, task or exam that the address names. For a set, it asks for a name in place of its children. */
export function LinkOpener({ words, children }: Props) {
  const t = { ...useMessages(drillMessages), ...words };
  const address = useAddress();
  const code = codeIn(address) ?? '';
  const student = address.get('student')?.trim() || undefined;
  // A class credits all work to whoever is signed in, so another name's paper would count for nobody.
  const signedIn = useLive(({ member }) => member?.name.trim());
  const isOtherName = signedIn !== undefined && student !== signedIn;
  const needsName = isSetCode(code) && (student === undefined || isOtherName);
  const classExam = useLive(({ member }) => (examOf(member, code) ?? examOf(member, `drill-${code}`))?.lab);
  const isStarted = useSession(({ start }) => start !== null);

  useEffect(() => {
    if (!isStarted) return;
    if (classExam) location.replace(examFragment(classExam));
    else if (code !== '' && !needsName) openLink(code, student).catch(showError);
    else askDrill('warmUp').catch(showError);
  }, [isStarted, code, student, needsName, classExam]);

  if (!needsName) return children;

  const open = (form: FormData) =>
    navigate(`${fragmentOf(encodeURIComponent(code))}&${new URLSearchParams({ student: String(form.get('name')) })}`);
  return (
    <form action={open}>
      <h2>{t.name}</h2>
      <p className="site-lead">{signedIn ? t.signedIn : t.nameNeeded}</p>
      <div className="drill-actions">
        <input
          key={signedIn}
          name="name"
          defaultValue={signedIn}
          readOnly={signedIn !== undefined}
          aria-label={t.name}
          required
          autoComplete="name"
        />
        <button type="submit" className="button primary">
          {t.openOwn}
        </button>
      </div>
    </form>
  );
}
