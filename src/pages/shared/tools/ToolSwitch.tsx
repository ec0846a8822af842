import { versionsText } from '../../../kernel/tool-set';
import { TOOL_SETS, type ToolSetName } from '../../../world/tool-set';
import { useMessages } from '../../messages';
import { toolMessages } from './messages';
import './tools.css';

interface Props {
  readonly value: ToolSetName;
  readonly choose: (tools: ToolSetName) => void;
  readonly title?: string;
}

/** Selects the versions of pcs and Pacemaker. */
export function ToolSwitch({ value, choose, title }: Props) {
  const t = useMessages(toolMessages);
  return (
    <label className="tool-switch" title={title}>
      <select aria-label={t.label} value={value} onChange={({ target }) => choose(target.value as ToolSetName)}>
        {TOOL_SETS.map((name) => (
          <option key={name} value={name}>
            {versionsText(name)}
          </option>
        ))}
      </select>
    </label>
  );
}
