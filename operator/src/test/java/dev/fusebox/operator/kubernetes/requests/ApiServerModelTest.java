package dev.fusebox.operator.kubernetes.requests;

import dev.fusebox.operator.kubernetes.ApiServerModel;

/** The model does what {@link ConformanceScript} says. */
class ApiServerModelTest extends ConformanceScript {
    private final ApiServerModel model = new ApiServerModel();
    private int names;

    @Override
    ApiRequests requests() {
        return model;
    }

    @Override
    String name() {
        return "conformance-" + ++names;
    }

    @Override
    void protect(String name) {
        model.budget("default", 0);
    }
}
