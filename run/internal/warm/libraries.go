package warm

// libraries are the packages that a successor imports ahead, if its program has imported them. Importing one of them
// does none of a job's work. That rules out mpi4py, for example, whose import joins the other ranks.
var libraries = []string{
	"accelerate", "datasets", "deepspeed", "diffusers", "einops", "flax", "huggingface_hub", "jax", "keras",
	"lightning", "lightning_fabric", "numpy", "optax", "pandas", "peft", "PIL", "pyarrow", "pytorch_lightning",
	"safetensors", "scipy", "sklearn", "sympy", "tensorboard", "tensorflow", "timm", "tokenizers", "torch",
	"torchaudio", "torchmetrics", "torchvision", "transformers", "triton", "trl",
}
