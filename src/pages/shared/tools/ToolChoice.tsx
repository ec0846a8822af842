import { useMessages } from '../../messages';
import { chooseTools } from '../state/tool-choice';
import { useChosenTools } from './choice';
import { toolMessages } from './messages';
import { ToolSwitch } from './ToolSwitch';

/** The remembered choice of the tool set, for the pages from which labs, drills and practice clusters are started. */
export function ToolChoice() {
  return <ToolSwitch value={useChosenTools()} choose={chooseTools} title={useMessages(toolMessages).about} />;
}
