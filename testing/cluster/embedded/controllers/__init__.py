"""The real job controllers, as programs of the host beside the control plane."""
