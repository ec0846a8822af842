import { SeveralChooser } from './SeveralChooser';
import { SeveralTerminals } from './SeveralTerminals';
import { useSeveral } from './several';
import './several-place.css';

/** Shows Type on several: first the choice of machines, and then their terminals. */
export function SeveralPlace({ visible }: { visible: boolean }) {
  const { terminals, isChoosing } = useSeveral();
  if (isChoosing) return <SeveralChooser />;
  return terminals.length > 0 && <SeveralTerminals terminals={terminals} visible={visible} />;
}
