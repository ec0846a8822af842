import { ClusterElement } from './cluster-element';

// Each pasted snippet brings its own script tag.
if (!customElements.get('quorate-cluster')) customElements.define('quorate-cluster', ClusterElement);
