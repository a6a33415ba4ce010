package dev.fusebox.agent.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

class EmptyFlushFilterTest {
    private int flushes;
    private final EmbeddedChannel channel = new EmbeddedChannel(new ChannelOutboundHandlerAdapter() {
        @Override
        public void flush(ChannelHandlerContext context) {
            flushes++;
            context.flush();
        }
    });

    @Test
    void flushFilterPassesOnlyFlushesThatFollowAWrite() {
        channel.pipeline().addLast(new EmptyFlushFilter());
        for (String message : new String[] {"first", "second"}) {
            channel.writeAndFlush(message);
            channel.flush();
        }

        assertThat(channel.outboundMessages()).containsExactly("first", "second");
        assertThat(flushes).isEqualTo(2);
    }

    @Test
    void flushFilterFlushesAWriteMadeBeforeItWasInstalled() {
        channel.write("early");
        channel.pipeline().addLast(new EmptyFlushFilter());

        channel.flush();

        assertThat(channel.outboundMessages()).containsExactly("early");
    }
}
