import { useMessages } from '../../messages';
import { chooseFile } from '../../shared/files/choose-file';
import { openWorldFile } from '../backup/world-files';
import { showWorkspace } from '../pages';
import { portfolioMessages } from './messages';
import { SaveAllButton } from './SaveAllButton';

/** The backup of a single lab opens at its machines. */
function open(file: File): void {
  if (!/\.zip$/i.test(file.name)) showWorkspace();
  void openWorldFile(file);
}

export function WorkButtons() {
  const t = useMessages(portfolioMessages);
  return (
    <div className="work-buttons">
      <SaveAllButton />
      <button type="button" className="button" onClick={() => chooseFile('.zip,.json,.gz', open)}>
        {t.open}
      </button>
    </div>
  );
}
