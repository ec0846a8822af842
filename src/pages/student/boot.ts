// The order matters: launch.ts is a small chunk of its own, so the engine starts while the rest is still downloading.
import './launch';
import './main';
