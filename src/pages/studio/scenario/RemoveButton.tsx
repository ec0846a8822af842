import { useMessages } from '../../messages';
import { Icon } from '../../shared/ui/icons';
import { scenarioMessages } from './messages';

export function RemoveButton({ name, remove }: { name: string; remove: () => void }) {
  const t = useMessages(scenarioMessages);

  return (
    <button type="button" className="icon-button" aria-label={t.removeLine(name)} onClick={remove}>
      <Icon>
        <path d="M4 4l8 8M12 4l-8 8" />
      </Icon>
    </button>
  );
}
