import type { TabNode } from 'flexlayout-react';
import { useEffect, useState } from 'react';

/** Whether a tab's panel is visible. flexlayout reports this with an event instead of re-rendering the panel. */
export function useVisible(node: TabNode): boolean {
  const [visible, setVisible] = useState(node.isVisible());
  useEffect(() => {
    setVisible(node.isVisible());
    node.setEventListener('visibility', (change: { visible: boolean }) => setVisible(change.visible));
    return () => node.removeEventListener('visibility');
  }, [node]);
  return visible;
}
